import type { HTMLAttributes } from 'react';
import { useTranslation } from 'react-i18next';
import type { Resources, Share } from './nodeModel.ts';
import { CELL, GIB, totalOf } from './nodeModel.ts';
import './nodeParts.css';

/** Slimmer cells merge into one bar, and a slimmer share has no letter. */
const CELL_LEAST_W = 5;
const LETTER_W = 10;

interface Requests {
  readonly node: Resources;
  /** Is undefined if not all of the node's Pods are known. */
  readonly shares: readonly Share[] | undefined;
  /** What a Pod that waits for a node would add. */
  readonly waiting?: Share | undefined;
}

interface TrackProps extends Requests {
  readonly resource: keyof Resources;
  readonly cellWidth: number;
}

function Track({ node, shares = [], waiting, resource, cellWidth }: TrackProps) {
  const widthOf = (amount: number): number => (amount / CELL[resource]) * cellWidth;
  const whole = widthOf(node[resource]);
  const count = cellWidth < CELL_LEAST_W ? 1 : Math.ceil(node[resource] / CELL[resource]);
  const all = waiting ? [...shares, waiting] : shares;
  const excess = widthOf(totalOf(all, resource)) - whole;
  return (
    <span className="cell-track">
      {Array.from({ length: count }, (_, i) => {
        const left = i * cellWidth;
        return (
          <i key={i} style={{ left, width: i < count - 1 ? cellWidth * 0.9 : whole - left }} />
        );
      })}
      {all.map((share, i) => {
        const left = widthOf(totalOf(all.slice(0, i), resource));
        const width = Math.min(widthOf(share[resource]), whole - left);
        const { workload } = share;
        return (
          width > 0 && (
            <i
              key={i}
              className={share === waiting ? 'cell-share cell-waiting' : 'cell-share'}
              style={{ left, width, background: workload && `var(--w${workload.hue})` }}
              data-letter={
                workload && width >= LETTER_W * workload.letter.length ? workload.letter : undefined
              }
            />
          )
        );
      })}
      {excess > 0 && (
        <i className="cell-excess" style={{ left: whole, width: Math.max(excess, 4) }} />
      )}
    </span>
  );
}

function figuresOf({ milliCPU, memory }: Resources) {
  return {
    cpu: Number((milliCPU / 1000).toFixed(milliCPU < 10_000 ? 2 : 1)),
    memory: Number((memory / GIB).toFixed(memory < 100 * GIB ? 1 : 0)),
  };
}

interface Props extends Requests, HTMLAttributes<HTMLElement> {
  readonly cellWidths: Readonly<Record<'cpu' | 'memory', number>>;
  /** `slim` has figures only for the CPUs, and `bare` has only their cells. */
  readonly form: 'full' | 'slim' | 'bare';
}

/** A node's size as cells of one CPU and of 2 Gi, filled with what each workload requests. */
export function RequestCells({ node, shares, waiting, cellWidths, form, ...rest }: Props) {
  const { t } = useTranslation('canvas');
  const size = figuresOf(node);
  const used =
    shares &&
    figuresOf({ milliCPU: totalOf(shares, 'milliCPU'), memory: totalOf(shares, 'memory') });
  const lineOf = (share: Share): string =>
    `${share.workload?.name ?? t('node.system')}${share === waiting ? ' (Pending)' : ''}: ${t('node.size', figuresOf(share))}`;
  const summary = used
    ? t('node.requests', { ...size, usedCpu: used.cpu, usedMemory: used.memory })
    : t('node.size', size);
  const lines = [summary, ...(shares ?? []).concat(waiting ?? []).map(lineOf)];
  const requests = { node, shares, waiting };
  return (
    // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a drawing made of elements
    <div
      className="node-cells"
      data-form={form}
      role="img"
      aria-label={lines.join('; ')}
      title={lines.join('\n')}
      {...rest}
    >
      <Track {...requests} resource="milliCPU" cellWidth={cellWidths.cpu} />
      {form !== 'bare' && (
        <>
          <span className="cell-figures">
            {used && `${used.cpu}${form === 'full' ? ' / ' : '/'}`}
            <b>{size.cpu} CPU</b>
          </span>
          <Track {...requests} resource="memory" cellWidth={cellWidths.memory} />
        </>
      )}
      {form === 'full' && (
        <small>
          {used && shares.some((share) => share.workload) && `${used.memory} / `}
          {size.memory} Gi
        </small>
      )}
    </div>
  );
}
