import type { ExamplesOf } from '../Examples.ts';
import { prepared } from '../Examples.ts';

export default (() => ({
  scenario: 'default',
  steps: prepared(),
  variants: {
    four: (trial) => trial.presses(),
  },
})) satisfies ExamplesOf;
