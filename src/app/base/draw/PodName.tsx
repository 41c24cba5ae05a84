import type { DrawnPod } from './things.ts';

interface Props {
  readonly pod: DrawnPod;
  /** The part in bold, and the rest. */
  readonly parts: readonly [stem: string, end: string];
}

/** A Pod's name. Copying a shortened name gives the whole one. */
export function PodName({ pod, parts: [stem, end] }: Props) {
  return (
    <span
      translate="no"
      className="fitting"
      data-copies={stem + end === pod.name ? undefined : pod.name}
    >
      <b className="cut">{stem}</b>
      {end !== '' && <span className="end">{end}</span>}
    </span>
  );
}
