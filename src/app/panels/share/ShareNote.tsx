import { useTranslation } from 'react-i18next';
import { Button } from '../../base/kit/Button.tsx';
import { clockParts } from '../../base/kit/clock.ts';
import { NoteBar } from '../../base/kit/NoteBar.tsx';
import { session } from '../../base/session/session.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useTime } from '../../base/stores/timeStore.ts';
import type { ShareState } from './shareStore.ts';
import { setShareState, useShare } from './shareStore.ts';
import type { Translate } from '../../base/kit/translate.ts';
import '../../base/kit/progressBar.css';

/** Formats a virtual time in µs as a time of day. */
const time = (us: number): string => clockParts(us)[0];

function Repeating({ until }: { until: number }) {
  const { t } = useTranslation('share');
  const now = useTime((s) => Math.floor(s.now / 1e6));
  const from = useCluster((s) => s.past?.from ?? 0);
  const text = t('repeating', { now: time(now * 1e6), until: time(until) });
  return (
    <NoteBar name="share" text={text}>
      <Button look="link" onClick={() => session.pause()}>
        {t('stop')}
      </Button>
      <progress
        className="progress-bar"
        aria-label={text}
        max={until - from}
        value={now * 1e6 - from}
      />
    </NoteBar>
  );
}

/** Says how a replay differs from the original, as far as that is known. */
function differences(
  { names, misses, pods, cause }: Extract<ShareState, { is: 'differs' }>,
  t: Translate<'share'>,
): string {
  const [miss] = misses;
  const sentences = [
    t(`differs.${cause}`),
    miss
      ? t('missed', { count: misses.length, at: time(miss.at), reason: miss.reason })
      : t('replayed'),
  ];
  // The IDs of `docker` are too long for an example.
  const renamed = Object.entries(names).find(
    ([recorded, present]) => recorded !== present && recorded.length < 64,
  );
  if (renamed) sentences.push(t('renamed', { original: renamed[0], replayed: renamed[1] }));
  if (pods?.[0]) {
    const { pod, original = t('pods.absent'), replayed = t('pods.absent') } = pods[0];
    sentences.push(t('pods.differ', { number: pods.length, pod, original, replayed }));
  } else sentences.push(t(pods ? 'pods.same' : renamed ? 'pods.moved' : 'pods.unknown'));
  return sentences.join(' ');
}

function useSentence(state: ShareState): string {
  const { t } = useTranslation('share');
  switch (state.is) {
    case 'broken':
      return `${t(state.stays ? 'broken.stays' : 'broken')} ${t(`broken.${state.problem}`, { detail: state.detail })}`;
    case 'same':
    case 'continued':
    case 'snapshot':
      return t(state.is, { at: time(state.at) });
    case 'stopped':
      return t('stopped', { at: time(state.at), until: time(state.until) });
    case 'filesOnly':
      return t(state.is);
    case 'differs':
      return differences(state, t);
    default:
      return '';
  }
}

/** Renders the progress and result of opening a shared run. */
export function ShareNote() {
  const state = useShare((s) => s.state);
  const sentence = useSentence(state);
  if (state.is === 'none') return null;
  if (state.is === 'repeating') return <Repeating until={state.until} />;
  const bad =
    state.is === 'broken' ||
    (state.is === 'differs' && (!!state.pods?.length || state.misses.length > 0));
  return (
    <NoteBar
      name="share"
      text={sentence}
      isAlert={bad}
      onlyInforms={['same', 'continued', 'snapshot'].includes(state.is)}
      onClose={() => setShareState({ is: 'none' })}
    />
  );
}
