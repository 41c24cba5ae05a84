import { FilePlus } from 'lucide-react';
import { Dialog } from 'radix-ui';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../base/kit/translate.ts';
import type { Template } from '../../../scenarios/templates.ts';
import { TEMPLATES } from '../../../scenarios/templates.ts';
import { openFile } from '../../base/stores/editorStore.ts';
import { templateText } from '../../base/stores/templateText.ts';
import '../../base/kit/dialog.css';
import { Verbatim } from '../../base/kit/Verbatim.tsx';
import { PRESETS } from '../../../scenarios/scenarios.ts';

/** A manifest, or a whole cluster. */
type Entry = Template | { readonly id: string; readonly group: 'large' };

const ENTRIES: readonly Entry[] = [
  ...TEMPLATES,
  ...PRESETS.toReversed().map(({ id }) => ({ id, group: 'large' as const })),
];
const GROUPS = [...new Set(ENTRIES.map((x) => x.group))];

/** All templates: groups on the left, the chosen one's manifest on the right. */
export function Gallery({ onClose }: { onClose: () => void }) {
  const { t, i18n } = useTranslation('templates');
  const [chosen, choose] = useState<Entry>(TEMPLATES[0]!);
  const [text, setPreview] = useState('');
  useEffect(() => {
    if (chosen.group === 'large') return undefined;
    let current = true;
    void templateText(chosen.id).then((x) => {
      if (current) setPreview(x);
    });
    return () => {
      current = false;
    };
  }, [chosen]);
  const open = (x: Entry): void => {
    if (x.group === 'large')
      window.open(`?scenario=${x.id}&lang=${i18n.language}`, '_blank', 'noopener');
    else void templateText(x.id).then((content) => openFile(x.id, content));
    onClose();
  };
  const openEmpty = (): void => {
    openFile('new', '');
    onClose();
  };
  return (
    <Dialog.Root open onOpenChange={(o) => !o && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className="dialog-overlay" />
        <Dialog.Content className="dialog gallery" aria-describedby={undefined}>
          <div className="gallery-head">
            <Dialog.Title>{t('title')}</Dialog.Title>
            <button type="button" className="btn" data-id="button/new-file" onClick={openEmpty}>
              <FilePlus size={16} strokeWidth={1.75} aria-hidden /> {t('newFile')}
            </button>
          </div>
          <div className="gallery-body">
            <div className="gallery-list">
              {GROUPS.map((g) => (
                <section key={g} aria-label={t(`group.${g}`)}>
                  <h3>{t(`group.${g}`)}</h3>
                  <ul>
                    {ENTRIES.filter((x) => x.group === g).map((x) => (
                      <li key={x.id}>
                        <button
                          type="button"
                          className={x === chosen ? 'chosen' : ''}
                          onFocus={() => choose(x)}
                          onMouseEnter={() => choose(x)}
                          onClick={() => open(x)}
                          data-id={`template/${x.id}`}
                        >
                          {t(computedKey(`templates:${x.id}.title`))}
                        </button>
                      </li>
                    ))}
                  </ul>
                </section>
              ))}
            </div>
            <div className="gallery-preview">
              <p>{t(computedKey(`templates:${chosen.id}.about`))}</p>
              {chosen.group !== 'large' && <Verbatim>{text}</Verbatim>}
              <button type="button" className="primary" onClick={() => open(chosen)}>
                {t(chosen.group === 'large' ? 'openCluster' : 'open')}
              </button>
            </div>
          </div>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
