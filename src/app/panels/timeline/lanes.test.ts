import { expect, it } from 'vitest';
import type { Hop } from '../../base/story/Hop.ts';
import { laneOf, laneOfHop } from './lanes.ts';

it.each([
  ['client/kubectl', 'clients'],
  ['cp-1/kube-apiserver', 'apiserver'],
  ['cp-2/etcd', 'etcd'],
  ['cp-1/kube-scheduler', 'control'],
  ['cp-1/kubelet', 'kubelet'],
  ['worker-1/kube-proxy', 'kubelet'],
  ['worker-1/containerd', 'kubelet'],
  ['worker-1/kernel', 'kubelet'],
  ['worker-1/overlay-cni', 'kubelet'],
])('%s is in the lane %s', (actor, lane) => {
  expect(laneOf(actor)).toBe(lane);
});

it("a request is in the sender's lane, a response or watch event in the receiver's", () => {
  const ends = { from: 'cp-1/kube-apiserver', to: 'worker-1/kubelet' };
  const lanes = ['request', 'response', 'watch'].map((kind) => laneOfHop({ ...ends, kind } as Hop));
  expect(lanes).toEqual(['apiserver', 'kubelet', 'kubelet']);
});
