import { useTranslation } from 'react-i18next';
import { CloseButton } from '../../../base/kit/Button.tsx';
import { Dialog } from '../../../base/kit/Dialog.tsx';
import { computedKey } from '../../../base/kit/translate.ts';
import type { KeyPlace } from '../../../base/kit/keys.ts';
import { KEYS } from '../../../base/kit/keys.ts';
import { keyName } from '../../../base/kit/keyName.ts';
import './keys.css';

/** The keys of one place, and how its other widgets are reached. */
function Place({ place }: { place: KeyPlace }) {
  const { t } = useTranslation(['keys', 'presenter']);
  const isShared = place === 'presenter';
  return (
    <section>
      <h3>{t(isShared ? 'presenter:title' : place)}</h3>
      <dl>
        {Object.entries<readonly string[]>(KEYS[place]).map(([id, keys]) => (
          <div key={id}>
            <dt className="flex-wrap">
              {keys.map((k) => (
                <kbd key={k}>{keyName(k)}</kbd>
              ))}
            </dt>
            <dd>
              {t(isShared ? computedKey(`presenter:${id}`) : computedKey(`keys:${place}.${id}`))}
            </dd>
          </div>
        ))}
      </dl>
      {!isShared && place !== 'present' && <p>{t(`${place}.also`)}</p>}
    </section>
  );
}

/** Every key of the page, by the place where it works. */
export function KeysDialog({ onClose }: { onClose: () => void }) {
  const { t } = useTranslation('keys');
  return (
    <Dialog className="keys" title={t('title')} onClose={onClose}>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a list that scrolls is scrolled by keys */}
      <section className="keys-list" aria-label={t('title')} tabIndex={0}>
        {(Object.keys(KEYS) as KeyPlace[]).map((p) => (
          <Place key={p} place={p} />
        ))}
      </section>
      <CloseButton className="dialog-corner" onClick={onClose} />
    </Dialog>
  );
}
