# For muster impact, and the predictions of drills. Apply with: kubectl apply -k k8s-manifests/impact
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../workload
  - impact.yaml
