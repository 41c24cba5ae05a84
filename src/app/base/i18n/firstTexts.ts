/** Namespaces that the first picture needs. All others are loaded on first use. */
export const FIRST_TEXTS = ['faults', 'frame', 'canvas', 'editor', 'story'];
