import { useTranslation } from 'react-i18next';
import { variables } from './Board.ts';
import type { Bar } from './Picture.ts';

interface Props {
  readonly bars: readonly Bar[];
  /** The highest total, which fills the height. */
  readonly top: number;
  /** Plain words, alone or followed by the plugins' names. */
  readonly labels: 'words' | 'both';
}

function pluginText({ plugin, weight }: Bar): string {
  const name = plugin.replace('NodeResourcesBalanced', 'Balanced');
  return weight > 1 ? `${name} × ${weight}` : name;
}

/** A node's points as a stack, with one segment for each plugin. */
export function Bars({ bars, top, labels }: Props) {
  const { t } = useTranslation('schedule');
  return (
    <div className="sched-bars" aria-hidden="true">
      {bars.map((bar, i) => {
        const words = t(`plugin.${bar.plugin}`, { defaultValue: bar.plugin });
        const height = `${(100 * bar.points) / top}%`;
        return (
          <div
            key={bar.plugin}
            className="sched-bar"
            data-plugin={bar.plugin}
            data-points={bar.points}
            style={{ height, ...variables({ i, n: bars.length }) }}
          >
            <p>
              <span>
                <span>{words}</span> {labels === 'both' && <small>{pluginText(bar)}</small>}
              </span>
              <b>{bar.points}</b>
            </p>
          </div>
        );
      })}
    </div>
  );
}
