/** Namespaces that the first picture needs. All others load with the code that uses them. */
export const FIRST_TEXTS = ['faults', 'frame', 'canvas', 'editor', 'story'];
