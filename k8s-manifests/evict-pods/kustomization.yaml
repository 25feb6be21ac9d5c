# For k3s-pod-kill and k3s-node-drain. Apply with: kubectl apply -k k8s-manifests/evict-pods, after ../roles and ../impact
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - evict-pods.yaml
