import type { Page } from '@playwright/test';
import { expect } from '@playwright/test';
import { TaskStrip } from '../../fixtures/TaskStrip.ts';
import { test } from '../../fixtures/test.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const JOIN = '$(ssh cp-1 kubeadm token create --print-join-command)';

const install = (name: string): string =>
  `apt-get update && apt-get install -y --allow-change-held-packages ${name}='1.36.3-*'`;

/** Opens a lesson and solves each of its tasks with one function. */
async function play(page: Page, id: string, ...tasks: readonly (() => Promise<void>)[]) {
  const strip = new TaskStrip(page);
  const marks = strip.region.locator(`[data-id^="task/${id}."]`);
  await page.goto(`/?lang=en&lesson=${id}&pace=10`);
  await expect(marks).toHaveCount(tasks.length);
  for (const [i, solve] of tasks.entries()) {
    if (i > 0) await strip.part('continue').press('Enter');
    await expect(marks.nth(i)).toHaveAttribute('aria-current', 'true');
    await expect(strip.region).toHaveAttribute('data-phase', /open|waiting/);
    if ((await strip.part('option').count()) > 0) await strip.part('option').first().press('Enter');
    await solve();
    await strip.expectPhase('done');
    if (id === 'broken-kubelet')
      await expect(page.locator('.hidden-note').first()).toBeVisible({ visible: i < 2 });
  }
}

test('a node joins and another leaves @release', ({ page, terminal }) =>
  play(
    page,
    'join',
    () => terminal.enter(`ssh node-a ${JOIN}`),
    () =>
      terminal.enter(
        `ssh node-b ${JOIN}`,
        'kubectl drain worker-1 --ignore-daemonsets',
        'ssh worker-1 kubeadm reset',
        'y',
        'kubectl delete node worker-1',
      ),
  ));

test('three kubelets are repaired @release', ({ page, terminal }) =>
  play(
    page,
    'broken-kubelet',
    async () => {
      await terminal.enter('ssh worker-1');
      await expect(terminal.region).toContainText('root@worker-1:~#');
      await page.locator('[data-id="lesson/hint"]').press('Enter');
      await page.locator('[data-id="lesson/run"]').press('Enter');
      await expect(terminal.region).toContainText('inactive (dead)');
      await expect(terminal.region.getByRole('button', { name: /^Shell/ })).toHaveCount(1);
      await terminal.enter('systemctl enable --now kubelet', 'exit');
    },
    async () => {
      await terminal.open('ssh worker-2', 'sudo vi /var/lib/kubelet/config.yaml');
      await expect(terminal.region.getByRole('button', { name: 'Save on worker-2' })).toBeVisible();
      await terminal.type('/ca.pem\nwwcwcrt<Escape>:wq\n');
      await terminal.enter('systemctl restart kubelet', 'exit');
    },
    async () => {
      await terminal.enter('ssh worker-3');
      await terminal.edit('vi /etc/kubernetes/kubelet.conf', ':%s/6553/6443/\nZZ');
      await terminal.enter('systemctl restart kubelet');
    },
  ));

test('an API server is repaired and configured @release', ({ page, terminal }) =>
  play(
    page,
    'broken-api-server',
    async () => {
      await terminal.enter('ssh cp-1');
      await expect(terminal.region).toContainText('root@cp-1:~#');
      await page.locator('[data-id="lesson/run"]').first().press('Enter');
      await expect(terminal.region).toContainText(/# exit.*default \$ kubectl get nodes/);
      await terminal.open('ssh cp-1', `vi ${MANIFESTS}/kube-apiserver.yaml`);
      await terminal.type('/^metadata\n$r::w\n');
    },
    async () => {
      await terminal.file.focus();
      await terminal.type('/2479\ncw2379<Escape>:x\n');
    },
    async () => {
      await terminal.enter(`cp ${MANIFESTS}/kube-apiserver.yaml /root`);
      const keys = '/- kube-apiserver\no- --service-node-port-range=20000-32767<Escape>:wq\n';
      await terminal.edit(`vim ${MANIFESTS}/kube-apiserver.yaml`, keys);
    },
  ));

test('etcd is saved and restored @release', ({ page, terminal }) =>
  play(
    page,
    'etcd-restore',
    () =>
      terminal.enter(
        'ssh cp-1',
        'cd /etc/kubernetes/pki/etcd',
        'etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /opt/backup.db',
      ),
    () => terminal.enter('kubectl run later --image=nginx:1.27', 'kubectl delete deployment shop'),
    async () => {
      await terminal.enter('etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/back');
      const keys = ':%s# path: /var/lib/etcd$# path: /var/lib/back#\n:wq\n';
      await terminal.edit(`vi ${MANIFESTS}/etcd.yaml`, keys);
    },
  ));

test('a control plane and a worker are upgraded @release', async ({ page, terminal }) => {
  const upgradeKubelet = (node: string): Promise<void> =>
    terminal.enter(
      `kubectl drain ${node} --ignore-daemonsets`,
      `ssh ${node} "${install('kubelet')} && systemctl daemon-reload && systemctl restart kubelet"`,
      `kubectl uncordon ${node}`,
    );
  await play(
    page,
    'upgrade',
    () =>
      terminal.enter('ssh cp-1', install('kubeadm'), 'kubeadm upgrade apply v1.36.3', 'y', 'exit'),
    () => upgradeKubelet('cp-1'),
    async () => {
      await terminal.enter(`ssh worker-1 "${install('kubeadm')} && kubeadm upgrade node"`);
      await upgradeKubelet('worker-1');
    },
  );
});

test('an incident ends with an edited NetworkPolicy @release', ({ page, terminal }) =>
  play(page, 'endless-spinner', async () => {
    await terminal.enter('curl -s books.example.com/ | grep title');
    await expect(terminal.region).toContainText('Welcome to nginx');
    const rule = '- to: [{podSelector: {matchLabels: {app: catalog}}}]';
    await terminal.edit(
      'kubectl edit networkpolicy audit-egress -n bookshop',
      `/^  egress:\no${rule}<Escape>:wq\n`,
    );
  }));

test('an incident ends with an edited ConfigMap and a restart @release', ({ page, terminal }) =>
  play(page, 'nothing-changed', async () => {
    await terminal.edit(
      'kubectl edit cm settings -n bookshop',
      ':%s/127.0.0.1:5678/catalog:5678/\nZZ',
    );
    await terminal.enter('kubectl rollout restart deployment web -n bookshop');
  }));
