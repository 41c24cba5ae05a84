import type { Root } from 'react-dom/client';
import '../../base/kit/hangul.css';
import { Guard } from '../../base/kit/Guard.tsx';
import { followProblems } from '../../base/session/followProblems.ts';
import { LiveConnection } from '../../base/session/LiveConnection.ts';
import { setRealStatus } from '../../base/stores/realStore.ts';
import { showPace, showView, useView } from '../../base/stores/viewStore.ts';
import { connectDirector } from '../frame/connectDirector.ts';
import { RealPage } from './RealPage.tsx';
import { showSubview } from '../../base/stores/applicationStore.ts';

/** Connects to `kubarium view` and renders its page. */
export async function startReal(root: Root, token: string): Promise<void> {
  const nothing = {
    context: '',
    kubeconfig: '',
    namespace: '',
    namespaces: [],
    unreadable: [],
    error: '',
  };
  setRealStatus({ ...nothing, type: 'real', state: 'connecting', heardAt: 0 });
  if (useView.getState().view === 'traffic') showView('cluster');
  showSubview('diagram');
  showPace(1);
  connectDirector();
  const connection = new LiveConnection(token);
  connection.start();
  followProblems();
  root.render(
    <Guard what="page">
      <RealPage onNamespace={(namespace) => connection.chooseNamespace(namespace)} />
    </Guard>,
  );
}
