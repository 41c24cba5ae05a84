import { useEffect, useState } from 'react';
import { flushSync } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Template } from '../../../../course/scenarios/templates.ts';
import { TEMPLATES } from '../../../../course/scenarios/templates.ts';
import { openFile } from '../../../base/stores/editorStore.ts';
import { templateText } from '../../../base/stores/templateText.ts';
import { Button, CloseButton } from '../../../base/kit/Button.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { pageClock } from '../../../base/kit/pageClock.ts';
import { Timer } from '../../../base/kit/Timer.ts';
import { Verbatim } from '../../../base/kit/Verbatim.tsx';
import { PRESETS } from '../../../../course/scenarios/scenarios.ts';
import { useCan } from '../../../base/stores/permissions.ts';
import { awaitedTexts } from '../opening/awaitedFiles.ts';
import { writeOwn } from './writeOwn.ts';

/** The rows that the pointer crosses on its way to the button are not chosen. */
const HOVER_MS = 120;

const OWN = { id: 'own', group: 'own' } as const;

/** A blank file, a manifest, or a whole cluster. */
type Entry = typeof OWN | Template | { readonly id: string; readonly group: 'large' };

const hasText = (x: Entry): x is Template => x.group !== 'own' && x.group !== 'large';

const ENTRIES = [
  ...TEMPLATES,
  ...PRESETS.toReversed().map(({ id }) => ({ id, group: 'large' as const })),
];
const GROUPS = [...new Set(ENTRIES.map((x) => x.group))];

async function openTemplate(id: string): Promise<void> {
  openFile(id, await templateText(id), { isAutoNamed: true });
}

/** All templates: groups on the left, the chosen one's manifest on the right. */
export function Gallery({ onClose }: { onClose: () => void }) {
  const { t, i18n } = useTranslation('templates');
  const [chosen, choose] = useState<Entry>(OWN);
  const [hover] = useState(() => new Timer(pageClock));
  const [text, setPreview] = useState('');
  useEffect(() => {
    if (!hasText(chosen)) return undefined;
    let current = true;
    void templateText(chosen.id).then((x) => {
      if (current) setPreview(x);
    });
    return () => {
      current = false;
    };
  }, [chosen]);
  const mayDraft = useCan('draft');
  const openEmpty = (): void => {
    // The dialog keeps the focus for as long as it is open.
    flushSync(onClose);
    writeOwn();
  };
  const open = (x: Entry): void => {
    if (x.group === 'own') return openEmpty();
    if (x.group === 'large')
      window.open(`?scenario=${x.id}&lang=${i18n.language}`, '_blank', 'noopener');
    else void awaitedTexts.add(openTemplate(x.id));
    onClose();
  };
  const row = (x: Entry) => (
    <Button
      look="row"
      className={x === chosen ? 'chosen' : ''}
      onFocus={() => choose(x)}
      onMouseMove={() => hover.set(() => choose(x), HOVER_MS)}
      onMouseLeave={() => hover.clear()}
      onClick={() => open(x)}
      data-id={`template/${x.id}`}
    >
      {t(computedKey(`templates:${x.id}.title`))}
    </Button>
  );
  const about = chosen === OWN && !mayDraft ? 'aboutPlain' : 'about';
  return (
    <Dialog className="gallery" title={t('title')} onClose={onClose}>
      <div className="dialog-corner flex-row">
        <CloseButton onClick={onClose} />
      </div>
      <div className="gallery-body">
        <div className="gallery-list">
          {row(OWN)}
          {GROUPS.map((g) => (
            <section key={g} aria-label={t(`group.${g}`)}>
              <h3 className="subheading">{t(`group.${g}`)}</h3>
              <ul>
                {ENTRIES.filter((x) => x.group === g).map((x) => (
                  <li key={x.id}>{row(x)}</li>
                ))}
              </ul>
            </section>
          ))}
        </div>
        <div className="gallery-preview flex-column">
          <p className="prose">{t(computedKey(`templates:${chosen.id}.${about}`))}</p>
          {hasText(chosen) && <Verbatim className="code-block">{text}</Verbatim>}
          <Button look="primary" onClick={() => open(chosen)}>
            {t(chosen.group === 'large' ? 'openCluster' : 'open')}
          </Button>
        </div>
      </div>
    </Dialog>
  );
}
