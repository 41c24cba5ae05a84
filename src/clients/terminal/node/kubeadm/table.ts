import { tabbed } from '../../../../engine/go/tabWriter.ts';

/** Returns rows as kubeadm aligns them. */
export function table(rows: readonly (readonly string[])[]): string {
  const text = rows.map((cells) => `${cells.join('\t')}\n`).join('');
  return tabbed(text, { minWidth: 10, padding: 3 });
}
