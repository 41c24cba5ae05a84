import { sketchScene } from '../stage/sketchScene.tsx';
import { probeBeats } from './probeBeats.ts';
import { hasService, ProbePicture } from './ProbePicture.tsx';

/** Draws a probe that fails. */
export const ProbeScene = sketchScene({
  kind: 'probe',
  beatsOf: probeBeats,
  Picture: ProbePicture,
  bottom: (facts) => (hasService(facts) ? 904 : 804),
  table: ({ knock, failures, containers, status, membership }, t, facts) => [
    [t('facts.name'), t('facts.value')],
    ...(knock ? [[facts.action, `${t(knock.passed ? 'passed' : 'failed')}: ${knock.answer}`]] : []),
    [t('facts.results'), t('failures', { failures, threshold: facts.failureThreshold })],
    ...containers.map(({ n, is }) => [`${t('container')} #${n}`, t(`is.${is}`)]),
    ...(status
      ? [
          ['READY', `${status.ready}/${status.containers}`],
          ['STATUS', status.status],
          ['RESTARTS', String(status.restarts)],
        ]
      : []),
    ...(membership
      ? [[`Service ${membership.service}`, t(membership.isIn ? 'requests' : 'noRequests')]]
      : []),
  ],
});
