import { Popover } from 'radix-ui';
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { UsersAnswer } from '../../../protocol/users.ts';
import { Controls } from '../../base/draw/Controls.tsx';
import { useBox } from '../../base/draw/useBox.ts';
import { useTypeScale } from '../../base/kit/typeScale.ts';
import { OverTimeLink } from '../../base/screen/OverTimeLink.tsx';
import { useAsked } from '../../base/session/useAsked.ts';
import { readCluster } from '../../base/stores/clusterStore.ts';
import { director } from '../../base/stores/Director.ts';
import { useCan } from '../../base/stores/permissions.ts';
import { useUsers } from '../../base/stores/usersStore.ts';
import { followUsers, useAnswers } from './followUsers.ts';
import { RateControls } from './RateControls.tsx';
import { Strip } from './Strip.tsx';
import { stripSize } from './stripSize.ts';
import { Totals } from './Totals.tsx';
import { headlineWords } from './words.ts';
import './liveStrip.css';

/** The smallest text on the page and in Present, and the width of the controls, px. */
const TEXT = { page: 12, presented: 16 };
const CONTROLS = { usual: 180, short: 132 };
const SHORT_BELOW = 520;
const PRESENTED_FROM = 1000;

function LiveTotals({ users }: { readonly users: UsersAnswer }) {
  const { t } = useTranslation('users');
  const { load, legs = [] } = useAsked({ ask: 'load' }, users.until).value ?? {};
  const services = legs.filter(({ via }) => via.startsWith('Service/'));
  const subject = (services.find(({ failed }) => failed > 0) ?? services[0])?.via ?? '';
  const hasLink = useCan('seeCauses');
  return (
    <Totals users={users} times={users.command && load?.results}>
      <p className="fine-print">{t('totals.span')}</p>
      {useCan('switchViews') && hasLink && (
        <section aria-label={t('overTime')}>
          <OverTimeLink subject={subject} lane="cpu">
            {t('overTime.link')}
          </OverTimeLink>
        </section>
      )}
    </Totals>
  );
}

function TotalsButton({
  users,
  children,
}: {
  readonly users: UsersAnswer;
  readonly children: ReactNode;
}) {
  const { t } = useTranslation('users');
  return (
    <Controls instead={children}>
      <Popover.Root>
        <Popover.Trigger
          className="unstyled users-summary"
          data-id="users/totals"
          title={t('totals')}
        >
          {children}
        </Popover.Trigger>
        <Popover.Portal>
          <Popover.Content
            className="menu users-popover"
            aria-label={t('totals')}
            side="top"
            align="start"
            sideOffset={6}
            collisionPadding={8}
          >
            <LiveTotals users={users} />
          </Popover.Content>
        </Popover.Portal>
      </Popover.Root>
    </Controls>
  );
}

/** Tells a screen reader when an outage starts and when it ends, and nothing in between. */
function OutageNews({ users }: { readonly users: UsersAnswer | undefined }) {
  const { t } = useTranslation('users');
  const isFailing = users?.headline.is === 'failing';
  const [news, setNews] = useState({ isFailing: false, text: '' });
  if (news.isFailing !== isFailing) {
    const { main, rest } = headlineWords(users, t);
    const ended = users?.isRunning ? `${t('ended')} ${main}, ${rest}` : '';
    setNews({ isFailing, text: isFailing ? t('began') : ended });
  }
  return (
    <span className="sr" aria-live="polite" data-id="users/news">
      {news.text}
    </span>
  );
}

/** A command takes effect just after its own moment. */
function goToMark(at: number): void {
  const { from = 0, until = at } = readCluster().past ?? {};
  director.seek(Math.max(from, Math.min(at + 1000, Math.max(at, until))));
}

/** The strip under a view of the page's cluster. Present has its controls elsewhere. */
export function LiveStrip({ isPresented }: { readonly isPresented: boolean }) {
  const { t } = useTranslation('users');
  useEffect(() => {
    return followUsers();
  }, []);
  const { users, later } = useAnswers();
  const error = useUsers((s) => s.error);
  const [{ width }, setBox] = useBox();
  const text = TEXT[isPresented && width >= PRESENTED_FROM ? 'presented' : 'page'] * useTypeScale();
  const isShort = width < SHORT_BELOW;
  const controls = isPresented ? 0 : CONTROLS[isShort ? 'short' : 'usual'];
  return (
    // Released scripts find the strip by this name.
    <section
      className="users-live"
      aria-label={t('frame:panel.traffic')}
      data-id="region/traffic"
      ref={setBox}
    >
      <Strip
        {...{ users, later }}
        size={stripSize({ width: width || window.innerWidth, text, controls })}
        error={error && t('error', { message: error })}
        onMark={goToMark}
        renderHeadline={(headline) =>
          users?.totals.length ? <TotalsButton users={users}>{headline}</TotalsButton> : headline
        }
        controls={
          !isPresented && (
            <Controls>
              <RateControls isShort={isShort} width={controls} />
            </Controls>
          )
        }
      />
      <OutageNews users={users} />
    </section>
  );
}
