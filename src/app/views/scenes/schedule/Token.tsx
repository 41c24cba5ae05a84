import type { LucideIcon } from 'lucide-react';

/** A label, taint, image, port or claim. One that is `missing` is dashed. */
export function Token(p: { icon: LucideIcon; text: string; missing?: boolean }) {
  if (p.text === '') return null;
  return (
    <code className={p.missing ? 'sched-token missing' : 'sched-token'} title={p.text}>
      <p.icon />
      <span>{p.text}</span>
    </code>
  );
}
