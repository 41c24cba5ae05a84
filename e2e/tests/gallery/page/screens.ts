// A test adds this script to the real page, so it shares no state with the code of the page.
import { isDrawn } from '../../../../src/app/base/kit/drawn.ts';
import { inspect, subjectFaults, TEXT_MIN_PX, withHitTests } from './measure.ts';
import { until, untilStill } from './waiting.ts';

window.screens = {
  async inspect(selector, leastName, subject) {
    // The result of a task lies over the live picture, and comes after it.
    const find = () => [...document.querySelectorAll(selector)].at(-1);
    await until(() => find() && isDrawn(find()!));
    await untilStill();
    return withHitTests(() => {
      const { texts, faults } = inspect(find()!, TEXT_MIN_PX, leastName);
      return { texts, faults: [...faults, ...subjectFaults(find()!, subject)] };
    });
  },
};
