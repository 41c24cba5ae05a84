import { useTranslation } from 'react-i18next';
import { ENABLE_GATEWAY } from '../../../../engine/api/gateway/unmodelled.ts';
import { Addons } from '../../../../clients/kubectl/addons/addons.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { reveal } from '../../../base/kit/reveal.ts';
import { sessionTransport } from '../../../base/session/transport.ts';
import { applyActive } from '../apply/applying.ts';

/** The story is that of the user's objects, not of the add-on's. */
async function enable(signal: AbortSignal): Promise<void> {
  await new Addons(sessionTransport({ run: false, hurry: true }), signal).enable('gateway');
}

/** Offers to enable the add-on gateway and to apply the file again. */
export function EnableGateway() {
  const { t } = useTranslation('diagnostics');
  return (
    <Button
      look="primary"
      size="multiline"
      data-id="button/enable-gateway"
      title={ENABLE_GATEWAY}
      ref={reveal}
      onClick={() => void applyActive(enable)}
    >
      {t('enableGateway')}
    </Button>
  );
}
