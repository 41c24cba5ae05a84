import '../../../../src/main.tsx';
import i18next from 'i18next';
import { switchLanguage } from '../../../../src/app/base/i18n/startI18n.ts';
import { automation } from '../../../../src/app/base/session/automation.ts';
import { readCluster } from '../../../../src/app/base/stores/clusterStore.ts';
import { isSystem } from '../../../../src/app/base/stores/isSystem.ts';
import { setPresenting, useView } from '../../../../src/app/base/stores/viewStore.ts';
import type { Exhibition } from './exhibits.ts';
import { loadExhibits } from './exhibits.ts';
import { inspect, measure, withHitTests } from './measure.ts';
import { untilStill } from './waiting.ts';
import { encodeScreen } from '../../../../src/app/base/screen/screenCodec.ts';
import { shownFields } from '../../../../src/app/base/screen/screenFields.ts';
import { currentScreen } from '../../../../src/app/base/screen/currentScreen.ts';
import { navigate } from '../../../../src/app/base/screen/navigate.ts';

const LONG_ENDING = '-of-the-payment-gateway-production';

// Hit tests must find everything that is drawn. Painting costs more than measuring, so the page is transparent.
const sheet = new CSSStyleSheet();
sheet.replaceSync('* { pointer-events: auto !important } html { opacity: 0 }');
document.adoptedStyleSheets.push(sheet);

let opened: Exhibition | undefined;

function firstNode(): string | undefined {
  const pods = [...readCluster().pods.values()].filter(({ namespace }) => !isSystem(namespace));
  return pods[0]?.node || undefined;
}

window.gallery = {
  async list(subject) {
    const exhibits = Object.entries(await loadExhibits(subject, (name) => name));
    return exhibits.map(([variant, { scenario }]) => ({ variant, scenario }));
  },
  async open(subject, variant, hasLongNames = false) {
    let hasNames = false;
    const exhibits = await loadExhibits(subject, (name) => {
      hasNames = true;
      return hasLongNames ? name + LONG_ENDING : name;
    });
    await window.kubarium.ready;
    opened = await exhibits[variant]!.open();
    await automation.shown();
    const { steps, places, isOnMap } = opened;
    return { steps, places, hasNames, firstNode: isOnMap ? firstNode() : undefined };
  },
  async show(step, place = 'page', language = 'en') {
    if (i18next.language !== language) await switchLanguage(language);
    // Present keeps a scene that is open; without one it would go back to the story's beginning.
    await opened!.show(step);
    if (useView.getState().presenting !== (place === 'present')) {
      setPresenting(place === 'present');
      await untilStill();
      await opened!.show(step);
    }
    await untilStill();
  },
  screen: () => encodeScreen(shownFields(currentScreen())),
  async link() {
    // Beside a large terminal, the inspector would be measured in place of the picture.
    if (currentScreen().panel === 'terminal') navigate({ panel: '' });
    const { makeShare, recordMoment } =
      await import('../../../../src/app/panels/share/makeShare.ts');
    const noFiles = {
      files: [],
      excluded: new Set<string>(),
      barred: new Set<string>(),
      conflicts: [],
    };
    const choice = { ...noFiles, canOmit: true, unknown: 'none', history: 'included' } as const;
    return (await makeShare(await recordMoment(), choice))!.address;
  },
  addSlide: async () =>
    void (await (await import('../../../../src/app/page/recorder/addSlide.ts')).addSlide()),
  async presentSlides() {
    // In the height that the strip leaves, an application may become an overview.
    (await import('../../../../src/app/page/recorder/stripOpen.ts')).setStripOpen(false);
    await (await import('../../../../src/app/page/recorder/openRecording.ts')).presentRecording(0);
  },
  measure,
  async inspect(selector, leastText) {
    const find = () => (selector ? document.querySelector(selector) : null);
    find()?.closest('.handout section')?.scrollIntoView({ block: 'center' });
    await document.fonts.ready;
    // Panels take their widths two frames after the window has changed.
    for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    const { settle } = await import('../../../../src/app/page/lectures/photograph.tsx');
    await settle(document.querySelector('#root')!);
    for (const animation of document.getAnimations())
      if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
    return withHitTests(() => inspect(find(), leastText));
  },
  setPainted: (isPainted) => void (document.documentElement.style.opacity = isPainted ? '1' : ''),
};
