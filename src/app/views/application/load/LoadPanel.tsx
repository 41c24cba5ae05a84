import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { LinkedResults } from '../../../panels/load/LinkedResults.tsx';
import { useLoad } from './loadStore.ts';

/** Explains calls that were lost with their Pod. A rollout keeps the caption from doing so. */
function LostCalls() {
  const { t } = useTranslation('appLoad');
  const isLost = useLoad(({ flows }) =>
    flows.some(({ failures }) => failures.some(({ cause }) => cause === 'gone')),
  );
  return isLost && <p className="side-text">{t('lost')}</p>;
}

/** The results of the cluster's load, whether the browser or a Pod sends it. */
export function LoadPanel() {
  const load = useLoad((s) => s.load);
  const called = useLoad(({ flows }) => {
    const services = flows.filter(({ via }) => via.startsWith('Service/'));
    return (services.find(({ failures }) => failures.length > 0) ?? services[0])?.via;
  });
  // The results stay for a while after the calls have ended.
  const [subject, setSubject] = useState('');
  if (called && called !== subject) setSubject(called);
  return (
    load && (
      <>
        <LostCalls />
        <LinkedResults load={load} subject={subject} />
      </>
    )
  );
}
