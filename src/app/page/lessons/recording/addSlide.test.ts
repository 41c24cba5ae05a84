import i18next from 'i18next';
import { expect, it, vi } from 'vitest';
import { beginComparing, comparing } from '../../../base/stores/comparing.ts';
import { addSlide } from './addSlide.ts';
import recording from './recording.en.json';
import { showNotice } from './useRecording.ts';
import { recordSlide } from './recordSlide.ts';
import { setStripOpen } from './stripOpen.ts';

vi.mock('../../../base/documents/loadDocuments.ts', () => ({
  loadDocuments: () => Promise.resolve(),
}));
vi.mock('../../../base/session/session.ts', () => ({ session: {} }));
vi.mock('../../../base/session/scriptJournal.ts', () => ({ notedScripts: vi.fn() }));
vi.mock('../../../base/stores/timeStore.ts', () => ({ readTime: vi.fn() }));
vi.mock('../../../base/stores/viewStore.ts', () => ({ useView: {} }));
vi.mock('./proposeText.ts', () => ({ proposeText: vi.fn() }));
vi.mock('./slidePicture.ts', () => ({
  isSceneLost: vi.fn(),
  slidePicture: vi.fn(),
}));
vi.mock('./differencesFromPage.ts', () => ({ differencesFromPage: vi.fn() }));
vi.mock('./withSubject.ts', () => ({ keysInFocus: vi.fn(), withSubject: vi.fn() }));
vi.mock('./thumbnail.ts', () => ({ drawThumbnail: vi.fn() }));
vi.mock('./recordingStore.ts', () => ({ changeRecording: vi.fn(), currentRecording: vi.fn() }));
vi.mock('./useRecording.ts', () => ({ showNotice: vi.fn(), useRecording: {} }));
vi.mock('./recordSlide.ts', () => ({ recordSlide: vi.fn(), slideBefore: vi.fn() }));
vi.mock('./stripOpen.ts', () => ({ setStripOpen: vi.fn() }));

it('records nothing during a comparison, and says what to do instead', async () => {
  await i18next.init({ lng: 'en', resources: { en: { recording } } });
  const end = beginComparing();
  await addSlide();
  expect(recordSlide).not.toHaveBeenCalled();
  expect(vi.mocked(showNotice).mock.lastCall?.[0]?.text).toMatch(/not added.*Save as experiment/);
  expect(setStripOpen).toHaveBeenCalledWith(true);
  end();
  expect(comparing.getState()).toBe(false);
});
