import { useEffect } from 'react';
import type { UsageSeries } from '../../../protocol/usage.ts';
import { useAsked } from '../../base/session/useAsked.ts';
import { useSampleTick } from '../../base/stores/useSampleTick.ts';
import './usageLines.css';

/** The full length of a line without a limit: one core, 1Gi. */
const UNLIMITED = { cpu: 1000, memory: 1024 ** 3 };

/** Returns the properties that draw one line; none for a line that would be too short to see. */
function lineOf(resource: keyof typeof UNLIMITED, series: UsageSeries | undefined) {
  const { values: [value = 0] = [], request = 0, limit = 0 } = series ?? {};
  const percent = (amount: number): number =>
    Math.min(
      100,
      Math.round((100 * amount) / (limit || Math.max(2 * request, UNLIMITED[resource]))),
    );
  const isShown = percent(value) >= 3;
  return {
    [`--${resource}`]: isShown ? `${percent(value)}%` : '',
    [`--${resource}-request`]: isShown && request > 0 ? `${percent(request)}%` : '',
    [`--${resource}-colour`]: limit > 0 && percent(value) >= 90 ? 'var(--wait)' : '',
  };
}

/**
 * Draws the usage of the Pods and nodes on the map. It sets CSS properties on their elements, so
 * that no card renders again.
 */
export function UsageLines({ map }: { map: HTMLElement }) {
  const { value } = useAsked({ ask: 'usage' }, useSampleTick());
  useEffect(() => {
    for (const element of map.querySelectorAll<HTMLElement>(':not(.sys) > [data-usage]')) {
      const { cpu, memory } = value?.[element.dataset['usage']!] ?? {};
      for (const [name, text] of Object.entries({
        ...lineOf('cpu', cpu),
        ...lineOf('memory', memory),
      })) {
        element.style.setProperty(name, text);
      }
    }
  }, [map, value]);
  return null;
}
