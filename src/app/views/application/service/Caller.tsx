import { Ban, Globe, Laptop } from 'lucide-react';
import { use, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { verdictOf } from '../../../../protocol/outcome.ts';
import type { AccessCaller, CallerId, ServiceAccess } from '../../../../protocol/serviceAccess.ts';
import { Appear, Box, Chip, Sign, Text } from '../../../base/draw/shapes.tsx';
import { middleOf, rectAround } from '../../../base/kit/geometry.ts';
import { shortName } from '../../../base/kit/shortName.ts';
import { textWidth } from '../../../base/kit/textWidth.ts';
import { workloadNamed } from '../../../base/stores/workloads.ts';
import { type AccessActions, Actions } from './AccessActions.ts';
import { Pressable, Suggestion } from './controls.tsx';
import type { PartProps } from './places.tsx';
import { Label } from './wires.tsx';
import { addressOf, resultText } from './wording.ts';

/** The three nested places, from the outermost one. */
export const PLACES = ['internet', 'nodes', 'cluster'] as const;

interface Props extends PartProps {
  readonly id: CallerId;
}

/** Returns where a caller stands. Only a controller behind a load balancer admits visitors. */
export function placeOf({ callers }: ServiceAccess, id: CallerId): (typeof PLACES)[number] {
  if (id === 'visitor' || (id === 'entrance' && callers.entrance?.doors.LoadBalancer))
    return 'internet';
  return id === 'client' ? 'cluster' : 'nodes';
}

/** Shortens a host name, but never an IP address or a port. The port of an Ingress is on its door too, so it gives way first. */
function fitAddress({ host, port }: AccessCaller, id: CallerId, width: number): string {
  const letters = Math.floor(width / textWidth('0', 16, 'mono'));
  const room = letters - addressOf({ host: '', port }).length;
  if (id === 'entrance' && host.length > room) return shortName(host, letters);
  return addressOf({ host: /^[\d.]+$/.test(host) ? host : shortName(host, room), port });
}

function canAdd({ ports, portIndex, backends, selector }: ServiceAccess, id: CallerId): boolean {
  if (id === 'client') return true;
  const hasPod =
    selector.length > 0 && backends.some(({ pod }) => pod.condition.status === 'Running');
  return ports[portIndex]?.protocol === 'TCP' && (id === 'entrance' || hasPod);
}

function Missing({ access, id, rect }: Props & { id: Parameters<AccessActions['add']>[0] }) {
  const { t } = useTranslation('serviceAccess');
  if (!use(Actions))
    return (
      id === 'client' && (
        <Label at={middleOf(rect)} max={rect.w}>
          {t('noClient')}
        </Label>
      )
    );
  return (
    canAdd(access, id) && (
      <Suggestion
        rect={rectAround(middleOf(rect), rect.w, 46)}
        id={`add/${id}`}
        name={t(`new.${id}`)}
        label={t(`add.${id}`)}
        onPress={(actions) => actions.add(id)}
      />
    )
  );
}

/** A caller with its address and its result. Pressing it sends the requests again. */
export function Caller({ access, id, rect }: Props) {
  const { t } = useTranslation('serviceAccess');
  const [presses, setPresses] = useState(0);
  const caller = access.callers[id];
  if (!caller && id !== 'visitor' && id !== 'you') return <Missing {...{ access, id, rect }} />;
  const place = placeOf(access, id);
  const pod = id === 'client' ? access.callers.client?.pod : undefined;
  const who = id === 'forward' ? 'onlyYou' : place === 'internet' ? 'visitor' : 'you';
  const name = pod ? `Pod ${pod.workload || pod.name}` : t(who);
  const lack = t(id === 'you' ? 'noNodePort' : 'noExternalIP');
  const result = caller?.result;
  const word = caller ? resultText(result, t) : t('result.noDoor');
  const isGood = result && verdictOf(result.outcome, result.status) === 'good';
  const tone = result ? (isGood ? 'ok' : 'fail') : 'ink-3';
  const [x, y, line] = [rect.x + 12, rect.y + rect.h / 2, rect.h * 0.29];
  const max = rect.w - 47;
  const isLow = rect.h < 100;
  const Icon = place === 'internet' ? Globe : Laptop;
  const label = `${t(`place.${place}`)}, ${name}, ${caller ? addressOf(caller) : lack}: ${word}`;
  const resend = (actions: AccessActions): void => {
    setPresses(presses + 1);
    actions.resend(id);
  };
  return (
    <Pressable
      rect={rect}
      id={`caller/${id}`}
      label={result ? `${label}. ${t('resend')}` : label}
      onPress={result && resend}
    >
      <Box rect={rect} fill="panel" tone={caller ? 'line-3' : 'line-2'} width={1.5} />
      {pod ? (
        <Chip
          at={[x + 11, y - line]}
          size={24}
          of={workloadNamed(pod.namespace, pod.workload || pod.name)}
        />
      ) : (
        <Icon x={x} y={y - line - 11} size={22} />
      )}
      <Text at={[x + 29, y - line]} size={20} max={max}>
        {name}
      </Text>
      <Label at={[x, y]} align="start" font={caller ? 'mono' : 'sans'} max={rect.w - 18} whole>
        {caller ? fitAddress(caller, id, rect.w - 18) : lack}
      </Label>
      <Appear key={presses} when={presses > 0}>
        {caller ? (
          <Sign
            name={result ? (isGood ? 'ready' : 'error') : 'unknown'}
            at={[x + 11, y + line]}
            size={22}
          />
        ) : (
          <Ban x={x} y={y + line - 11} size={22} color="var(--ink-3)" />
        )}
        <Text at={[x + 29, y + line]} size={isLow ? 19 : 22} {...{ tone, max }}>
          {word}
        </Text>
      </Appear>
    </Pressable>
  );
}
