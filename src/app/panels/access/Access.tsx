import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { KINDS } from '../../../engine/api/kinds.ts';
import { useAsked } from '../../base/session/useAsked.ts';
import { useCluster } from '../../base/stores/clusterStore.ts';
import { useTime } from '../../base/stores/timeStore.ts';
import { useRowsOf } from '../../base/stores/wanted.ts';
import { setAccessForm, useAccessForm } from '../../base/stores/accessForm.ts';
import { accessOf, isComponent } from './grants.ts';
import { GrantTable } from './GrantTable.tsx';
import { useShownChoice } from '../../base/screen/shownChoices.ts';
import { Controls } from '../../base/draw/Controls.tsx';
import '../../base/kit/fields.css';

const VERBS = [
  'get',
  'list',
  'watch',
  'create',
  'update',
  'patch',
  'delete',
  'deletecollection',
  'bind',
  'escalate',
  'impersonate',
];
const SUBRESOURCES = [
  'pods/log',
  'pods/exec',
  'pods/eviction',
  'deployments/scale',
  'serviceaccounts/token',
];
const RESOURCES = [...new Set(KINDS.map((k) => k.resource)), ...SUBRESOURCES].sort();

/** Lists who may do an action, and by which binding, role and rule. */
export function Access() {
  const { t } = useTranslation('access');
  const form = useAccessForm();
  const [withComponents, setWithComponents] = useState(false);
  useShownChoice('components', withComponents);
  useRowsOf('Namespace/*');
  const objects = useCluster((s) => s.objects);
  const moment = useTime((s) => (s.running ? Math.floor(s.now / 1e6) : s.now));
  const { kind, access, asked } = accessOf(form);
  const clusterScoped = kind?.namespaced === false;
  const { value: grants = [], asking, error } = useAsked({ ask: 'whoCan', access }, moment);
  const shown = grants.filter((g) => withComponents || !isComponent(g));
  const namespaces = Object.values(objects).flatMap((o) => (o.kind === 'Namespace' ? o.name : []));
  const bind = (key: keyof typeof form) => ({
    'data-id': `access/${key}`,
    value: form[key],
    onChange: (e: { target: { value: string } }) =>
      setAccessForm({ ...form, [key]: e.target.value }),
  });
  return (
    <div className="access shades-more">
      <header className="fields flex-wrap">
        <h3>{t('title')}</h3>
        <label className="flex-wrap">
          {t('verb')}{' '}
          <Controls instead={<b>{form.verb}</b>}>
            <select {...bind('verb')}>
              {VERBS.map((verb) => (
                <option key={verb}>{verb}</option>
              ))}
            </select>
          </Controls>
        </label>
        <label className="flex-wrap">
          {t('resource')}{' '}
          <Controls instead={<b>{form.resource}</b>}>
            <input list="access-resources" spellCheck={false} {...bind('resource')} />
          </Controls>
        </label>
        <datalist id="access-resources">
          {RESOURCES.map((r) => (
            <option key={r}>{r}</option>
          ))}
        </datalist>
        <label className="flex-wrap">
          {t('name')}{' '}
          <Controls instead={<b>{form.name || t('any')}</b>}>
            <input size={10} placeholder={t('any')} spellCheck={false} {...bind('name')} />
          </Controls>
        </label>
        <label className="flex-wrap">
          {t('namespace')}{' '}
          <Controls instead={<b>{(!clusterScoped && form.namespace) || t('cluster')}</b>}>
            <select
              {...bind('namespace')}
              value={clusterScoped ? '' : form.namespace}
              disabled={clusterScoped}
            >
              <option value="">{t('cluster')}</option>
              {[...new Set([...namespaces, form.namespace || 'default'])].sort().map((name) => (
                <option key={name}>{name}</option>
              ))}
            </select>
          </Controls>
        </label>
        <Controls>
          <label className="flex-wrap">
            <input
              type="checkbox"
              checked={withComponents}
              onChange={(e) => setWithComponents(e.target.checked)}
            />{' '}
            {t('components', { n: grants.filter(isComponent).length })}
          </label>
        </Controls>
      </header>
      {!kind && access.group === '' && <p className="unknown">{t('unknown')}</p>}
      <GrantTable grants={shown} asked={asked} />
      {!asking && shown.length === 0 && <p>{error || t('none')}</p>}
      <p className="dim">{t('note')}</p>
    </div>
  );
}
