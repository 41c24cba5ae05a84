import { selectWhenThere } from '../../../base/stores/selectWhenThere.ts';

/** The name of an object, which selects it. `kind` puts its kind before the name. */
export function ObjectLink({ to, kind = false }: { to: string; kind?: boolean }) {
  const parts = to.split('/');
  return (
    <button type="button" className="link" onClick={() => selectWhenThere(to)}>
      {kind && `${parts[0]} `}
      {parts.at(-1)}
    </button>
  );
}
