import { ArrowRight, Check, X } from 'lucide-react';
import { useTranslation } from 'react-i18next';
import { parseKey } from '../../../../protocol/keys.ts';
import { fluidLayouts } from '../../../base/picture/panelLayouts.ts';
import { PictureFrame } from '../../../base/draw/PictureFrame.tsx';
import { accessOf } from '../../../panels/access/grants.ts';
import { GrantTable } from '../../../panels/access/GrantTable.tsx';
import type { DrawingProps } from '../../../base/picture/PictureEntry.ts';
import type { AccessFacts } from './readAccess.ts';
import type { AccessFields } from './traits.ts';
import './runAccess.css';

const CHAINS_MAX = 3;

function Link({ of, exists = true }: { of: string; exists?: boolean }) {
  const { t } = useTranslation('runPicture');
  const { kind, namespace, name } = parseKey(of);
  // Below a person's name, "cluster-wide" would read as a permission.
  const hasScope = kind !== 'User' && kind !== 'Group';
  const scope = namespace ? t('access.in', { namespace }) : t('access.cluster');
  return (
    <span className={exists ? 'surface' : 'unbound'}>
      {kind} <b translate="no">{name}</b>{' '}
      {exists ? hasScope && <span className="dim">{scope}</span> : t('access.missing')}
    </span>
  );
}

/** A subject's bindings and their roles. */
function Chains({ subject, chains }: { subject: string; chains: AccessFacts['chains'] }) {
  const { t } = useTranslation('runPicture');
  const arrow = <ArrowRight size={16} aria-hidden />;
  if (chains.length === 0)
    return (
      <p className="permission-chain">
        <Link of={subject} />
        {arrow}
        <span className="unbound">{t('access.unbound')}</span>
      </p>
    );
  return chains.slice(0, CHAINS_MAX).map(({ binding, role, hasRole }) => (
    <p key={binding} className="permission-chain">
      <Link of={subject} />
      {arrow}
      <Link of={binding} />
      {arrow}
      <Link of={role} exists={hasRole} />
    </p>
  ));
}

function Permissions({ form, scopes }: AccessFacts) {
  const { t } = useTranslation('runPicture');
  return (
    <table>
      <thead>
        <tr>
          <th scope="col" className="dim">
            {t('access:namespace')}
          </th>
          {scopes[0]!.cells.map(({ verb }) => (
            <th key={verb} scope="col">
              {verb} {form.resource}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {scopes.map(({ namespace, cells }) => (
          <tr key={namespace}>
            <th scope="row">{namespace || t('access.cluster')}</th>
            {cells.map(({ verb, grants }) => {
              const Icon = grants.length > 0 ? Check : X;
              const isAsked = verb === form.verb && namespace === form.namespace;
              return (
                <td key={verb} data-allowed={grants.length > 0} data-asked={isAsked || undefined}>
                  <Icon size={16} aria-hidden />{' '}
                  {t(grants.length > 0 ? 'access.allowed' : 'access.forbidden')}
                  {isAsked && <small>{t('access.asked')}</small>}
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

/** Who may make a request, or what one subject may do and why. */
export function RunAccess({
  picture: { subject },
  facts,
  place,
}: DrawingProps<AccessFacts, AccessFields>) {
  const { t } = useTranslation('access');
  const grants = [...facts.grants, ...facts.components];
  const content = subject ? (
    <div className="permissions">
      <Chains subject={subject} chains={facts.chains} />
      <Permissions {...facts} />
    </div>
  ) : (
    <div className="access">
      <h3>
        {t('title')} <code>{facts.request}</code>
      </h3>
      <GrantTable grants={grants} asked={accessOf(facts.form).asked} />
      {grants.length === 0 && <p>{t('none')}</p>}
    </div>
  );
  return (
    <PictureFrame
      box={place.box}
      layouts={fluidLayouts(place, facts.components.length > 0 ? 'list' : 'content')}
      className="slide-lab"
    >
      {content}
    </PictureFrame>
  );
}
