import type { ChangeEvent, KeyboardEvent } from 'react';
import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ListRow } from '../../../protocol/overview.ts';
import { isImeKey } from '../../../help/search/isImeKey.ts';
import { useCluster } from '../stores/clusterStore.ts';
import { session } from './session.ts';
import { useLatestAnswer } from './useLatestAnswer.ts';

const SUGGESTIONS = 20;

const nameOf = ({ namespace, name }: ListRow): string =>
  namespace ? `${namespace}/${name}` : name;

interface Props {
  readonly of: 'nodes' | 'services';
  /** Gets `default/web`, or the name of a node. */
  readonly onPick: (name: string) => void;
}

/**
 * Renders a search field beside a `select`, whose options are only a few of a large cluster's
 * objects. Enter picks the first suggestion. Renders nothing in a small cluster.
 */
export function Finder({ of, onPick }: Props) {
  const { t } = useTranslation('finder');
  const id = useId();
  const large = useCluster((s) => s.large);
  const [search, setSearch] = useState('');
  const question = { ask: 'list', of, search, from: 0, count: SUGGESTIONS } as const;
  const page = useLatestAnswer(search === '' ? undefined : question, 0);
  if (!large) return null;
  const names = page?.rows.map(nameOf) ?? [];
  const pick = (name: string): void => {
    setSearch('');
    onPick(name);
  };
  const onChange = ({
    currentTarget: { value },
    nativeEvent,
  }: ChangeEvent<HTMLInputElement>): void => {
    // A typed name can be the beginning of a longer one.
    const { inputType = 'insertReplacementText' } = nativeEvent as Partial<InputEvent>;
    if (inputType === 'insertReplacementText' && names.includes(value)) pick(value);
    else setSearch(value);
  };
  const onKeyDown = (e: KeyboardEvent): void => {
    if (e.key !== 'Enter' || search === '' || isImeKey(e.nativeEvent)) return;
    e.preventDefault();
    void session.order(question).then(({ rows: [first] }) => first && pick(nameOf(first)));
  };
  return (
    <>
      <input
        type="search"
        className="finder"
        data-id={`find/${of}`}
        list={id}
        aria-label={t(of)}
        placeholder={t(of)}
        aria-invalid={search !== '' && page?.total === 0}
        spellCheck={false}
        value={search}
        onChange={onChange}
        onKeyDown={onKeyDown}
      />
      <datalist id={id}>
        {names.map((name) => (
          <option key={name}>{name}</option>
        ))}
      </datalist>
    </>
  );
}
