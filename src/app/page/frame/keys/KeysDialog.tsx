import { Dialog } from 'radix-ui';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { KeyPlace } from '../../../base/kit/keys.ts';
import { KEYS } from '../../../base/kit/keys.ts';
import '../../../base/kit/dialog.css';
import { keyName } from '../../../base/kit/keyName.ts';
import './keys.css';

/** The keys of one place, and how its other widgets are reached. */
function Place({ place }: { place: KeyPlace }) {
  const { t } = useTranslation('keys');
  return (
    <section>
      <h3>{t(place)}</h3>
      <dl>
        {Object.entries<readonly string[]>(KEYS[place]).map(([id, keys]) => (
          <div key={id}>
            <dt>
              {keys.map((k) => (
                <kbd key={k}>{keyName(k)}</kbd>
              ))}
            </dt>
            <dd>{t(computedKey(`keys:${place}.${id}`))}</dd>
          </div>
        ))}
      </dl>
      {place !== 'present' && <p>{t(`${place}.also`)}</p>}
    </section>
  );
}

/** Every key of the page, by the place where it works. */
export function KeysDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('keys');
  return (
    <Dialog.Root open onOpenChange={(o) => !o && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className="dialog-overlay" />
        <Dialog.Content className="dialog keys" aria-describedby={undefined}>
          <Dialog.Title>{t('title')}</Dialog.Title>
          {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a list that scrolls is scrolled by keys */}
          <section className="keys-list" aria-label={t('title')} tabIndex={0}>
            {(Object.keys(KEYS) as KeyPlace[]).map((p) => (
              <Place key={p} place={p} />
            ))}
          </section>
          <Dialog.Close asChild>
            <button type="button">{t('close')}</button>
          </Dialog.Close>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
