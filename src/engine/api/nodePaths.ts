// The paths of a node that was set up with kubeadm and its Debian packages.

export const KUBERNETES_FOLDER = '/etc/kubernetes';
export const PKI_FOLDER = `${KUBERNETES_FOLDER}/pki`;
export const KUBELET_KUBECONFIG = `${KUBERNETES_FOLDER}/kubelet.conf`;
export const BOOTSTRAP_KUBECONFIG = `${KUBERNETES_FOLDER}/bootstrap-kubelet.conf`;

export const KUBELET_FOLDER = '/var/lib/kubelet';
export const KUBELET_CONFIG = `${KUBELET_FOLDER}/config.yaml`;
export const KUBELET_FLAGS = `${KUBELET_FOLDER}/kubeadm-flags.env`;
export const KUBELET_CLIENT_PEM = `${KUBELET_FOLDER}/pki/kubelet-client-current.pem`;

/** The units of packages. */
export const UNIT_FOLDER = '/usr/lib/systemd/system';

/** The units of the administrator, which take precedence. */
export const LOCAL_UNIT_FOLDER = '/etc/systemd/system';

/** Holds a link to each enabled unit. */
export const ENABLED_FOLDER = `${LOCAL_UNIT_FOLDER}/multi-user.target.wants`;

export const RUNTIME_ENDPOINT = 'unix:///var/run/containerd/containerd.sock';

export const CNI_FOLDER = '/etc/cni/net.d';

/** The file that the agent of the Pod network writes. */
export const CNI_FILE = `${CNI_FOLDER}/10-overlay.conflist`;

/** The manifest of the Pod network, on a prepared machine. */
export const POD_NETWORK_FILE = '/root/pod-network.yaml';

/** The manifest of the eBPF agent, on a machine that has run `kubeadm init` or is prepared for it. */
export const EBPF_AGENT_FILE = '/opt/ebpf-agent.yaml';

/** The directories of the operating system that begin empty. */
export const EMPTY_FOLDERS =
  '/root /home /mnt /opt /srv /usr/local/bin /var/log /etc/modules-load.d /etc/sysctl.d'.split(' ');

/** Has a file for each loaded AppArmor profile: its mode, then the paths that it denies writing. */
export const APP_ARMOR_FOLDER = '/run/apparmor';

/** containerd's own AppArmor profile. */
export const DEFAULT_PROFILE = 'cri-containerd.apparmor.d';
