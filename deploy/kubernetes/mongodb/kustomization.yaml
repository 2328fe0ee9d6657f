# Several daemons on one MongoDB replica set: kubectl apply -k deploy/kubernetes/mongodb
# They need the keys tokens are checked against, and the password and authority of the database:
#   kubectl create configmap evidenced-jwks --from-file=jwks.json
#   kubectl create secret generic evidenced-mongodb --from-file=password --from-file=ca.crt
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - configmap.yaml
  - service.yaml
  - deployment.yaml
  - poddisruptionbudget.yaml
  - networkpolicy.yaml
# components: [../mail]
