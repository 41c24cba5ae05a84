package main

import (
	"context"
	"fmt"
	"strings"

	v1 "k8s.io/api/core/v1"
	"sigs.k8s.io/knftables"
)

// dualNFT passes each transaction to the real nft and to knftables' fake, and logs it.
type dualNFT struct {
	knftables.Interface
	fake     *knftables.Fake
	real     bool
	txs      []string
	failNext bool
}

func (d *dualNFT) Run(ctx context.Context, tx *knftables.Transaction) error {
	d.txs = append(d.txs, tx.String())
	if d.failNext {
		d.failNext = false
		return fmt.Errorf("exit status 1 (made to fail by the case)")
	}
	if d.real {
		if err := d.Interface.Run(ctx, tx); err != nil {
			return err
		}
	}
	if d.fake == nil {
		return nil
	}
	return d.fake.Run(ctx, tx)
}

// The fake keeps the first definition of a set when it is added again with another
// timeout; the kernel takes the new timeout. noteSets/fixSets give the kernel's view.
func (fp *famProxy) noteSets(tx string) {
	if fp.sets == nil {
		fp.sets = map[string]string{}
	}
	for _, l := range strings.Split(tx, "\n") {
		f := strings.Fields(l)
		if len(f) > 4 && f[1] == "set" && strings.HasPrefix(f[4], "affinity-") {
			if f[0] == "add" {
				fp.sets[f[4]] = l
			} else {
				delete(fp.sets, f[4])
			}
		}
	}
}

func (fp *famProxy) fixSets(dump string) string {
	ls := strings.Split(dump, "\n")
	for i, l := range ls {
		f := strings.Fields(l)
		if len(f) > 4 && f[0] == "add" && f[1] == "set" && fp.sets[f[4]] != "" {
			ls[i] = fp.sets[f[4]]
		}
	}
	sortRuns(ls, func(l string) bool { return strings.HasPrefix(l, "add element ") })
	return strings.Join(ls, "\n")
}

func recordNFT(fp *famProxy, full bool, samples map[string]bool, real bool) *NFTState {
	r := &NFTState{FullSync: full}
	bytesW := 0
	for _, t := range fp.nft.txs {
		bytesW += len(t)
		fp.noteSets(t)
		r.Transactions = append(r.Transactions, canonTx(t))
	}
	fp.nft.txs = nil
	dump := fp.fixSets(fp.nft.fake.Dump())
	r.Counts = nftCounts(dump)
	r.Counts["written.bytes"] = bytesW
	for _, t := range r.Transactions {
		r.Counts["written.lines"] += strings.Count(t, "\n")
	}
	fam := "ip"
	if fp.family == v1.IPv6Protocol {
		fam = "ip6"
	}
	list := ""
	if real {
		l, err := sh("nft", "-s", "list", "table", fam, "kube-proxy")
		if err != nil {
			r.Error = l
		} else {
			list = canonNftList(l)
		}
	}
	if samples != nil {
		r.Transactions = nil
		var keep []string
		for _, l := range strings.Split(dump, "\n") {
			f := strings.Fields(l)
			ok := true
			if strings.Contains(l, "/") && len(f) > 4 && (strings.Contains(f[4], "/") || f[1] == "element") {
				ok = false
				for s := range samples {
					if strings.Contains(l, "-"+strings.Replace(s, ":", "/tcp/", 1)) {
						ok = true
					}
				}
			} else if len(f) > 4 && f[1] == "element" {
				ok = false
			}
			if ok {
				keep = append(keep, l)
			}
		}
		r.State = strings.Join(keep, "\n")
		return r
	}
	r.State, r.List = dump, list
	return r
}
