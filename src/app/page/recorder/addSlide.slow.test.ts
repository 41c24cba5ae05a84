import i18next from 'i18next';
import { expect, it, vi } from 'vitest';
import { beginComparing, comparing } from '../../base/stores/comparing.ts';
import { addSlide, finishAdding, usePendingSlides } from './addSlide.ts';
import recording from './recording.en.json';
import { showNotice } from './useRecording.ts';
import { recordSlide } from './recordSlide.ts';
import { setStripOpen } from './stripOpen.ts';
import { releaseMoments } from './holdMoment.ts';
import { changeRecording } from './recordingStore.ts';
import { drawThumbnails, photographMoment } from './thumbnail.ts';

vi.mock('../../panels/editor/apply/awaitApply.ts', () => ({
  isApplyStarting: () => false,
  untilApplyShows: vi.fn(),
}));
vi.mock('../../base/documents/loadDocuments.ts', () => ({
  loadDocuments: () => Promise.resolve(),
}));
vi.mock('./proposeSlide.ts', () => ({ proposeSlide: () => Promise.resolve({ picture: {} }) }));
vi.mock('../lectures/currentPicture.ts', () => ({
  isCurrentLoaded: () => true,
  loadCurrentPicture: vi.fn(),
}));
vi.mock('./slidePicture.ts', () => ({
  isSceneLost: vi.fn(),
  slidePicture: () => ({}),
}));
vi.mock('./differencesFromPage.ts', () => ({ differencesFromPage: () => [] }));
vi.mock('./withSubject.ts', () => ({ keysInFocus: vi.fn() }));
vi.mock('./thumbnail.ts', () => ({ drawThumbnails: vi.fn(), photographMoment: vi.fn() }));
vi.mock('./holdMoment.ts', () => ({ releaseMoments: vi.fn() }));
vi.mock('./recordingStore.ts', () => ({
  attachThumbnails: vi.fn(),
  changeRecording: vi.fn(),
  currentRecording: () => ({ added: 1, slides: [{ id: 'slide-1', kind: 'title' }] }),
}));
vi.mock('./useRecording.ts', () => ({
  showNotice: vi.fn(),
  useRecording: { getState: () => ({}) },
}));
vi.mock('./recordSlide.ts', () => ({
  recordSlide: vi.fn(() => ({ moment: {} })),
  slidesBefore: () => Promise.resolve([]),
}));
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

it('has every slide ready for a slideshow although no thumbnail is ever drawn', async () => {
  vi.mocked(photographMoment).mockReturnValue(
    new Promise((resolve) => vi.mocked(releaseMoments).mockImplementation(() => resolve([]))),
  );
  vi.mocked(drawThumbnails).mockReturnValue(new Promise(() => undefined));
  void addSlide();
  void addSlide();
  expect(usePendingSlides.getState()).toBe(2);
  await finishAdding();
  expect(changeRecording).toHaveBeenCalledTimes(2);
  expect(usePendingSlides.getState()).toBe(0);
});
