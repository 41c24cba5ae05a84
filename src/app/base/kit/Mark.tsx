import type { MarkName } from './marks.ts';

/** Renders a status mark. It is decorative: adjacent text or the item's name has the meaning. */
export function Mark({ name, size = 16 }: { name: MarkName; size?: number }) {
  return (
    <svg className="mk" width={size} height={size} viewBox="0 0 16 16" aria-hidden="true">
      <use href={`#mark-${name}`} />
    </svg>
  );
}
