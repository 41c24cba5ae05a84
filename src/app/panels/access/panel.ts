export const load = async () => (await import('./Access.tsx')).Access;
