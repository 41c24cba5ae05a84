export const load = async () => (await import('./Sequence.tsx')).Sequence;
