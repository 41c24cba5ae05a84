/** Returns the caption of a stored change to a Node, from the note of `worker/rows/nodePatchNote.ts`. */
export function nodeEffect(note: string): { code: string; value: string } | undefined {
  const [field, value = ''] = note.split(' ');
  if (field === 'unschedulable')
    return { code: value === 'true' ? 'node.cordoned' : 'node.uncordoned', value };
  if (field !== 'taints' && field !== 'labels') return undefined;
  if (value.endsWith('-'))
    return {
      code: field === 'taints' ? 'node.untainted' : 'node.unlabeled',
      value: value.slice(0, -1),
    };
  return { code: field === 'taints' ? `node.${value.split(':')[1]}` : 'node.labeled', value };
}
