/** Returns the caption of a stored change to a Node, from the note of `worker/rows/nodePatchNote.ts`. */
export function nodeEffect(note: string): { code: string; value: string } | undefined {
  const [field, value = ''] = note.split(' ');
  if (field === 'unschedulable')
    return { code: value === 'true' ? 'node.cordoned' : 'node.uncordoned', value };
  if (field === 'taints') return { code: `node.${value.split(':')[1] ?? 'untainted'}`, value };
  if (field !== 'labels') return undefined;
  return value.endsWith('-')
    ? { code: 'node.unlabeled', value: value.slice(0, -1) }
    : { code: 'node.labeled', value };
}
