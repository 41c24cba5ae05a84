import { useTranslation } from 'react-i18next';
import { Controls } from '../../base/draw/Controls.tsx';
import { Button } from '../../base/kit/Button.tsx';
import { can, useCan } from '../../base/stores/permissions.ts';
import { useApplying } from '../../panels/editor/apply/applying.ts';
import { useReplaying } from '../../panels/share/useReplaying.ts';
import { NothingApplied } from './NothingApplied.tsx';
import { runShop } from './runShop.ts';

/** What the view shows before the user has applied anything, and during the first Apply. */
export function FirstSteps() {
  const { t } = useTranslation('application');
  const invites = useCan('suggestActions');
  const idle = useReplaying() ? 'replaying' : can('change') ? 'empty' : 'none';
  const state = useApplying((s) => (s.pending ? 'applying' : idle));
  return (
    <NothingApplied state={state}>
      <Controls>
        {invites && state === 'empty' && (
          <Button
            look="primary"
            size="large"
            data-id="button/run-shop"
            onClick={() => void runShop()}
          >
            {t('empty.shop')}
          </Button>
        )}
      </Controls>
    </NothingApplied>
  );
}
