// Vitest's setup for the tests of components.
import '@testing-library/jest-dom/vitest';
import { vi } from 'vitest';

// `openPage` unmounts the roots that the page creates.
vi.mock('react-dom/client', { spy: true });
// The editor keeps its plain field, as it does when this download fails.
vi.mock('../../../app/panels/editor/monaco/MonacoPane.tsx', () => {
  throw new Error('Monaco needs a browser');
});
vi.mock('../../../app/page/authoring/SourcePane.tsx', () => import('./SourcePane.tsx'));
// It replaces methods of `Node` that Happy DOM also calls itself, and shares between its windows.
vi.mock('../../../app/base/translation/allowTranslation.ts', () => ({ allowTranslation: vi.fn() }));
