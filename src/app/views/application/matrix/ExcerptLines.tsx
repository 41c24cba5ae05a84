import { YamlLine } from '../../../base/kit/YamlLine.tsx';
import type { ExcerptLine } from './excerptOf.ts';

interface Props {
  readonly excerpt: readonly ExcerptLine[];
  /** The numbers are those of a file in the editor. */
  readonly isNumbered?: boolean;
}

/** The deciding lines of a policy. */
export function ExcerptLines({ excerpt, isNumbered }: Props) {
  return excerpt.map(({ number, text, lit }, i) => {
    const isAfterGap = i > 0 && excerpt[i - 1]!.number < number - 1;
    return (
      <span
        key={number}
        data-lit={lit}
        translate="no"
        data-gap={isAfterGap}
        data-line={isNumbered ? number : undefined}
      >
        <span>
          <YamlLine text={text} />
        </span>
      </span>
    );
  });
}
