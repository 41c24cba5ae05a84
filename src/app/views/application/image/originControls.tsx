import { Hammer, KeyRound, Minus, Pencil, Plus } from 'lucide-react';
import { type ComponentProps, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ImageOrigin } from '../../../../protocol/imageOrigin.ts';
import { Button } from '../../../base/kit/Button.tsx';
import { Select } from '../../../base/kit/choices.tsx';
import type { TextKey } from '../../../base/kit/translate.ts';
import { showSubview } from '../../../base/stores/applicationStore.ts';
import { can } from '../../../base/stores/permissions.ts';
import { DescribeButton } from '../../../panels/describe/DescribeButton.tsx';
import { draftOf } from '../../../panels/describe/draft.ts';
import { useImageEntry } from '../../../panels/describe/useImageEntry.ts';
import { containerSubject } from '../containerSubject.ts';
import { explain, runCommand, setPolicy, setReplicas, toggleSecret } from './changeOrigin.ts';
import type { OriginControls } from './OriginPicture.tsx';
import { type Say, whyNoPush } from './sentences.ts';
import { Choice } from '../../../base/draw/Choice.tsx';

const POLICIES = ['IfNotPresent', 'Always', 'Never'] as const;

interface Props {
  readonly origin: ImageOrigin;
}

/** At Story speed a change takes seconds. Until the cluster has it, a control shows what was chosen. */
function useChoice<Value>(actual: Value, apply: (value: Value) => Promise<boolean>) {
  const [chosen, setChosen] = useState<{ value: Value; isApplied?: boolean }>();
  const [seen, setSeen] = useState(actual);
  if (chosen?.isApplied && (actual === chosen.value || actual !== seen)) setChosen(undefined);
  if (actual !== seen) setSeen(actual);
  const choose = async (value: Value): Promise<void> => {
    const own = { value };
    setChosen(own);
    const result = (await apply(value)) ? { value, isApplied: true } : undefined;
    setChosen((latest) => (latest === own ? result : latest));
  };
  return [chosen?.value ?? actual, (value: Value) => void choose(value)] as const;
}

/** A button that ignores presses while its work is under way, and keeps the focus. */
function Action({
  work,
  ...rest
}: ComponentProps<typeof Button> & { work: () => Promise<unknown> }) {
  const [isBusy, setBusy] = useState(false);
  const start = (): void => {
    if (isBusy) return;
    setBusy(true);
    void work().finally(() => setBusy(false));
  };
  return <Button {...rest} data-stays-in-view aria-disabled={isBusy} onClick={start} />;
}

function Policy({ origin }: Props) {
  const [policy, choose] = useChoice(origin.policy, (value) => setPolicy(origin, value));
  return (
    <Select
      label="imagePullPolicy"
      data-stays-in-view
      values={POLICIES}
      value={policy}
      onChoose={choose}
    />
  );
}

function ReplicaCount({ origin }: Props) {
  const { t } = useTranslation('inspector');
  const [count, choose] = useChoice(origin.replicas!, (value) => setReplicas(origin, value));
  return (
    <fieldset data-stays-in-view className="origin-replicas flex-row" aria-label={t('replicas')}>
      <Button
        icon={Minus}
        label={t('replicas.fewer')}
        aria-disabled={count === 0}
        onClick={() => count > 0 && choose(count - 1)}
      />
      <output>{count}</output>
      <Button icon={Plus} label={t('replicas.more')} onClick={() => choose(count + 1)} />
    </fieldset>
  );
}

function Describe({ origin }: Props) {
  const { t } = useTranslation('origin');
  const entry = useImageEntry(origin.image);
  const preset = entry?.description && draftOf(entry.description).preset;
  return (
    <DescribeButton entry={entry}>
      <span className={preset ? 'sr' : 'origin-does'}>{t('describe')}</span>
      {preset && (
        <b className="origin-does cut" title={t(`describe:preset.${preset}`)}>
          {t(`does.${preset}`)}
        </b>
      )}
      <Pencil size={16} aria-hidden />
    </DescribeButton>
  );
}

function podsControl(origin: ImageOrigin, t: Say) {
  const { secret, workingSecret, fields, replicas } = origin;
  if (!secret || !workingSecret || !fields)
    return replicas === undefined ? undefined : <ReplicaCount origin={origin} />;
  return (
    <Action icon={KeyRound} work={() => toggleSecret(origin)}>
      {t(secret.state === 'valid' ? 'secret.remove' : 'secret.add')}
    </Action>
  );
}

/** Returns the inputs that make sense for an image. */
export function originControls(origin: ImageOrigin, t: Say): OriginControls {
  const { owner, containers, fields, computer } = origin;
  const container =
    containers.length > 1 ? (
      <label className="flex-row nowrap">
        {t('container')}
        <Choice
          values={containers.map(({ name }) => name)}
          value={origin.container}
          onChoose={(name) => showSubview('image', containerSubject(owner, name))}
        />
      </label>
    ) : undefined;
  if (!can('change')) return { container };
  const { build, push, load } = computer?.commands ?? {};
  const verb = (word: string, line: string | undefined, why: TextKey) =>
    line ? (
      <Action look="plain" className="origin-verb" title={line} work={() => runCommand(line)}>
        {word}
      </Action>
    ) : (
      <Button
        look="plain"
        className="origin-verb"
        title={t(why)}
        aria-disabled
        onClick={() => explain(why)}
      >
        {word}
      </Button>
    );
  return {
    container,
    policy: fields && <Policy key={origin.container} origin={origin} />,
    build: build && (
      <Action icon={Hammer} title={build} work={() => runCommand(`${build} # ${t('build.why')}`)}>
        {t('build')}
      </Action>
    ),
    push: verb('push', push, `origin:${whyNoPush(origin)}`),
    load: verb('load', load, 'origin:needsTag'),
    describe: <Describe origin={origin} />,
    pods: podsControl(origin, t),
  };
}
