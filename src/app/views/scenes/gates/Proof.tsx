import { User } from 'lucide-react';
import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { computedKey } from '../../../base/kit/translate.ts';
import type { Passage, WebhookVerdict } from '../../../../protocol/scenes.ts';
import { messageLines } from '../../../base/draw/fitText.ts';
import { rectAt } from '../../../base/kit/geometry.ts';
import { Box, Line, Note, Sign, Text } from '../../../base/draw/shapes.tsx';
import { textWidth } from '../../../base/kit/textWidth.ts';
import type { SketchProps } from '../stage/sketchScene.tsx';
import type { GatesBeat } from './gatesBeats.ts';

type Props = SketchProps<Passage, GatesBeat>;

interface FindingProps {
  readonly title: string;
  readonly about?: string;
  readonly tone?: string;
  /** The result in large type, after its mark. */
  readonly result?: string;
  /** A sentence, or a text of Kubernetes. */
  readonly note?: string;
  readonly verbatim?: string;
  /** Replaces the mark. */
  readonly children?: ReactNode;
}

/** The content of the card: a title, a result, and its reason. */
function Finding({
  title,
  about = '',
  tone = 'api',
  result,
  note,
  verbatim = '',
  children,
}: FindingProps) {
  const indent = 42 + textWidth(title, 24);
  const isRefusal = tone === 'fail';
  const lines = messageLines(verbatim, 48, result ? 3 : 2);
  const y = lines.length > 2 ? 92 : 106;
  return (
    <>
      <Text at={[28, 36]} tone={tone}>
        {title}
      </Text>
      <Note at={[indent, 36]} max={552 - indent}>
        {about}
      </Note>
      {children ?? <Sign name={isRefusal ? 'error' : 'ready'} at={[56, y]} size={56} />}
      {result && (
        <Text at={[100, y]} size={42} tone={tone === 'api' ? 'ink-1' : tone} max={452}>
          {result}
        </Text>
      )}
      {note && (
        <Note at={[28, 190]} max={524}>
          {note}
        </Note>
      )}
      {[...lines.entries()].map(([i, line]) => (
        <Text
          key={i}
          at={[28, (lines.length > 1 ? 206 : 190) - (lines.length - 1 - i) * 27]}
          font="mono"
          size={22}
          tone={isRefusal ? 'fail' : 'ink-2'}
        >
          {line}
        </Text>
      ))}
    </>
  );
}

/** A tray as wide as the quota, with what is in use and what the request asks for. */
function Tray({ facts: { kind, name, quota }, fits }: Pick<Props, 'facts'> & { fits: boolean }) {
  const { resource, milli } = quota!;
  const isCount = !/cpu|memory|storage/.test(resource) && milli.used <= 3000;
  const total = Math.max(milli.hard, milli.used + milli.asked);
  const unit = Math.min(isCount ? 0.114 : Infinity, 420 / total);
  const used = isCount ? Array.from({ length: milli.used / 1000 }, () => 1000) : [milli.used];
  const wall = 38 + milli.hard * unit;
  const start = 38 + milli.used * unit + (milli.used >= milli.hard ? 12 : 0);
  const tone = fits ? 'ok' : 'fail';
  const block = (x: number, amount: number, label: string, own?: string) => {
    const width = Math.max(6, amount * unit - 10);
    return (
      <g key={x}>
        <Box
          rect={rectAt(x, 74, width, 64)}
          fill={own ? `${own} 14` : 'sunken'}
          tone={own ?? 'line-3'}
          width={own ? 3.5 : 2}
        />
        {width > 60 && (
          <Text at={[x + width / 2, 106]} align="middle" tone={own ?? 'ink-3'} max={width - 10}>
            {label}
          </Text>
        )}
      </g>
    );
  };
  return (
    <>
      {milli.used > 0 &&
        used.map((amount, i) => block(38 + i * amount * unit, amount, isCount ? kind : resource))}
      {block(start, milli.asked, name, tone)}
      <Line path={`M28 64V148H${wall}V64`} tone="ink-1" width={4} />
      <Sign
        name={fits ? 'ready' : 'error'}
        at={[Math.max(wall, start + milli.asked * unit) + 44, 106]}
        size={52}
      />
    </>
  );
}

function Sources({ facts: { added, kind } }: Props) {
  const { t } = useTranslation('gates');
  const plugins = [...new Set(added.map((f) => f.plugin))].filter(Boolean);
  const hasDefaults = added.some((f) => f.plugin === '');
  const y = hasDefaults ? 140 : 92;
  return (
    <Finding title={t('title.fill')} about={t('sources')}>
      {hasDefaults && (
        <>
          <Text at={[28, 88]} size={30} tone="ok">
            {t('defaults')}
          </Text>
          <Note at={[200, 88]} max={352}>
            {t('defaults.of', { kind })}
          </Note>
        </>
      )}
      {plugins.length > 0 && (
        <Text at={[28, y]} size={30} tone="ok">
          {t('title.admission')}
        </Text>
      )}
      {plugins.slice(0, 3).map((plugin, i) => (
        <Text key={plugin} at={[200, y + i * 30]} font="mono" tone="ink-2" max={352}>
          {plugin}
        </Text>
      ))}
    </Finding>
  );
}

function Refusal({ facts, beat }: Props) {
  const { t } = useTranslation('gates');
  const { refusedAt, plugin, quota, user, verb, resource, invalid, reason, code } = facts;
  const refusal = { tone: 'fail', verbatim: facts.why };
  if (beat.says === 'quota') {
    return (
      <Finding {...refusal} title="ResourceQuota" about={t('quota.limit', { ...quota })}>
        <Tray facts={facts} fits={false} />
      </Finding>
    );
  }
  if (plugin !== '') return <Finding {...refusal} title={t('title.admission')} result={plugin} />;
  if (refusedAt === 'may')
    return (
      <Finding
        {...refusal}
        title={t('title.may')}
        about={t('mayDo', { user })}
        result={`${verb} ${resource}`}
      />
    );
  const [first] = invalid;
  if (!first)
    return (
      <Finding
        {...refusal}
        title={t(computedKey(`gates:title.${refusedAt === 'fill' ? 'store' : refusedAt}`))}
        result={reason || String(code)}
      />
    );
  const path =
    first.path.length > 32 ? `…${first.path.split('.').slice(-2).join('.')}` : first.path;
  return (
    <Finding
      tone="fail"
      title={t('title.valid')}
      about={path}
      result={first.value || first.name}
      verbatim={first.why}
    />
  );
}

/** What a webhook has answered: its patch, its reason, or why its call has failed. */
function Verdict({ webhook: { name, result, patch, why } }: { readonly webhook: WebhookVerdict }) {
  const { t } = useTranslation('gates');
  const fields = patch.map(({ path, value }) => `${path}: ${value}`).join(', ');
  return (
    <Finding
      title={t('short.mutating')}
      about={name}
      tone={result === 'denied' || result === 'failed' ? 'fail' : 'api'}
      result={t(`verdict.${result}`)}
      verbatim={why || fields}
    />
  );
}

/** Shows what the gate of a beat has looked at, and what it has found. */
export function Proof(props: Props) {
  const { t } = useTranslation('gates');
  const { facts, beat } = props;
  const { user, role, groups, quota, key } = facts;
  const title = t(`title.${beat.step}`, { defaultValue: '' });
  switch (beat.step) {
    case 'mutating':
    case 'validating':
      return <Verdict webhook={beat.webhook!} />;
    case 'who':
      return (
        <Finding
          title={title}
          about={t(`proof.${facts.proof}`)}
          result={user.replace(/^system:serviceaccount:[^:]*:/, '')}
          verbatim={groups[0] ? `group: ${groups[0]}` : ''}
        >
          <User x={26} y={76} size={60} color="var(--api)" />
        </Finding>
      );
    case 'may':
      return (
        <Finding
          title={title}
          about={t('mayDo', { user })}
          result={`${facts.verb} ${facts.resource}`}
          note={t(computedKey(`gates:grant.${beat.says}`), { role })}
        />
      );
    case 'fill':
      return facts.added.length > 0 ? (
        <Sources {...props} />
      ) : (
        <Finding title={title} result={t('complete')} />
      );
    case 'valid':
      return <Finding title={title} about={t('rules')} result={t('allValid')} />;
    case 'limits':
      if (!quota) return <Finding title={title} result={t('noObjection')} note={t('noQuota')} />;
      return (
        <Finding
          title="ResourceQuota"
          about={t('quota.limit', { ...quota })}
          note={t('quota.fits', { ...quota })}
        >
          <Tray facts={facts} fits />
        </Finding>
      );
    case 'stored':
      return (
        <Finding
          tone="ok"
          title="etcd"
          about={key && t('key')}
          result={t(computedKey(`gates:result.${beat.says}`))}
          verbatim={key}
        />
      );
    case 'refused':
      return beat.webhook ? <Verdict webhook={beat.webhook} /> : <Refusal {...props} />;
  }
}
