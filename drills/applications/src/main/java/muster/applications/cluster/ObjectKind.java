package muster.applications.cluster;

/** The lists that a prediction reads. The role {@code muster-impact} grants exactly these. */
public enum ObjectKind {
    NODES("/api/v1/nodes"),
    PODS("/api/v1/pods"),
    REPLICA_SETS("/apis/apps/v1/replicasets"),
    SERVICES("/api/v1/services"),
    CLAIMS("/api/v1/persistentvolumeclaims"),
    VOLUMES("/api/v1/persistentvolumes"),
    BUDGETS("/apis/policy/v1/poddisruptionbudgets"),
    LEASES("/apis/coordination.k8s.io/v1/namespaces/kube-system/leases"),
    INGRESSES("/apis/networking.k8s.io/v1/ingresses"),
    INGRESS_CLASSES("/apis/networking.k8s.io/v1/ingressclasses"),
    TRAEFIK_ROUTES("/apis/traefik.io/v1alpha1/ingressroutes"),
    HTTP_ROUTES("/apis/gateway.networking.k8s.io/v1/httproutes");

    private final String path;

    ObjectKind(String path) {
        this.path = path;
    }

    public String path() {
        return path;
    }

    /** Its name in a role. */
    public String resource() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Says that its list was refused. */
    public String refusal() {
        return "these credentials may not list " + resource();
    }
}
