# One daemon with a store of its own: kubectl apply -k deploy/kubernetes/embedded
# It needs the keys tokens are checked against: kubectl create configmap evidenced-jwks --from-file=jwks.json
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - configmap.yaml
  - service.yaml
  - statefulset.yaml
  - networkpolicy.yaml
# components: [../mail]
